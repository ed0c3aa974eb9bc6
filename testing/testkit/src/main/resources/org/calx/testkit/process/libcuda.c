/* ScriptedDriver's libcuda.so.1. The state file has a letter and a space for each GPU. */
#include <stdio.h>
#include <string.h>

enum { NO_DEVICE = 100, SYSTEM_NOT_READY = 802, DRIVER_MISMATCH = 803, UNKNOWN = 999 };

static char states[32];

int cuInit(unsigned flags) {
  FILE *file = fopen("@STATE@", "r");
  if (!file || !fgets(states, sizeof states, file)) return NO_DEVICE;
  fclose(file);
  if (strchr(states, 'I')) return UNKNOWN;
  return strchr(states, 'M') ? DRIVER_MISMATCH : strchr(states, 'F') ? SYSTEM_NOT_READY : 0;
}

int cuDeviceGetByPCIBusId(int *device, const char *address) {
  return sscanf(address, "0000:3%d:", device) != 1 || states[2 * *device] == 'L' ? NO_DEVICE : 0;
}

int cuDevicePrimaryCtxRetain(void **context, int device) { return states[2 * device] == 'C' ? UNKNOWN : 0; }
int cuCtxSetCurrent(void *context) { return 0; }
int cuMemGetInfo_v2(long *free, long *total) { *free = *total = 1L << 30; return 0; }
int cuMemAlloc_v2(long *at, long bytes) { return 0; }
int cuMemsetD32_v2(long at, unsigned value, long words) { return 0; }
int cuCtxSynchronize(void) { return 0; }
