#!/bin/sh
# ScriptedDriver's nvidia-smi. The state file has a letter for each GPU. In a container it shows only that container's GPUs.
# The exit codes are those of NVIDIA's manual. It rejects whatever it does not play, so a new call cannot pass unseen.
fail() { echo "$2"; exit "$1"; }
action=list ids= fields= format= xml= mode=
while [ $# -gt 0 ]; do
  case $1 in
    -L) ;;
    -q) action=query ;;
    -x) xml=yes ;;
    -i) ids=$2; shift ;;
    -pm) action=persistence mode=$2; shift ;;
    -r | --gpu-reset) action=reset ;;
    --query-gpu=*) action=csv fields=${1#*=} ;;
    --format=*) format=${1#*=} ;;
    --scripted-work) action=work ;;
    *) fail 2 "ERROR: Option $1 is not recognized. Please run 'nvidia-smi -h'." ;;
  esac
  shift
done
case $action:$format:$xml:$mode in
  csv:csv,noheader:: | query::yes: | persistence:::[01] | list::: | reset::: | work:::) ;;
  *) fail 2 "Invalid combination of input arguments. Please run 'nvidia-smi -h' for help." ;;
esac
read -r states <'@STATE@'
case $states in *M*) fail 18 'Failed to initialize NVML: Driver/library version mismatch
NVML library version: 580.95' ;; esac
case $action in persistence | reset) [ "$(id -u)" = 0 ] || fail 4 'Insufficient Permissions' ;; esac
[ $action != reset ] || while [ -e '@ROOT@/slow-reset' ]; do sleep 0.1; done

print_fields() {
  row=
  for field in $(echo "$fields" | tr , ' '); do
    case $field in
      name) row="$row, $name" ;;
      driver_version) row="$row, 580.65.06" ;;
      persistence_mode) if [ -e "$off" ]; then row="$row, Disabled"; else row="$row, Enabled"; fi ;;
      *) fail 2 "Field \"$field\" is not a valid field to query." ;;
    esac
  done
  echo "${row#, }"
}

# Persistence mode counts as a client, and so does any process of the host that has the device open.
reset() {
  if [ -e "$off" ] && [ -z "$(find /proc/[0-9]*/fd -lname "@ROOT@/dev/nvidia$gpu" 2>/dev/null)" ]; then
    echo "GPU 0000$address was successfully reset."
  else
    printf 'The following GPUs could not be reset:\n  GPU 0000%s: In use by another client\n' "$address"
    code=255
  fi
}

code=0 found= gpu=-1
[ $action != query ] || echo '<nvidia_smi_log><driver_version>580.65.06</driver_version><cuda_version>13.0</cuda_version>'
for state in $states; do
  gpu=$((gpu + 1))
  [ -e '@ROOT@/proc' ] || [ -e /dev/nvidia$gpu ] || continue
  address=0000:3$gpu:00.0 name='NVIDIA H100 80GB HBM3' uuid=GPU-@ID@-0000-0000-0000-00000000000$gpu
  case ,$ids, in ,, | *,$gpu,* | *,$uuid,* | *,$address,* | *,0000$address,*) found=yes ;; *) continue ;; esac
  # Persistence mode is on, as on most servers, unless a GPU has this file.
  off='@ROOT@/persistence-off-'$address
  memory='81559 MiB' heat='78 C' slowdown='Not Active' fabric=Completed status=Success errors=0
  case $state in
    D) name='NVIDIA T400 4GB' memory='4096 MiB' fabric=N/A status=N/A ;;
    E) errors=1 ;;
    H) heat='86 C' ;;
    T) heat='92 C' slowdown=Active ;;
    F) fabric='In Progress' status=N/A ;;
    L) echo "Unable to determine the device handle for GPU$gpu: $address: Unknown Error"; code=15; continue ;;
  esac
  case $action in
    query) echo "<gpu id=\"0000$address\"><product_name>$name</product_name><uuid>$uuid</uuid>
      <fb_memory_usage><total>$memory</total></fb_memory_usage><temperature><gpu_temp>$heat</gpu_temp></temperature>
      <clocks_event_reasons><clocks_event_reason_hw_thermal_slowdown>$slowdown</clocks_event_reason_hw_thermal_slowdown></clocks_event_reasons>
      <ecc_errors><volatile><dram_uncorrectable>$errors</dram_uncorrectable></volatile></ecc_errors>
      <fabric><state>$fabric</state><status>$status</status></fabric></gpu>" ;;
    csv) print_fields ;;
    persistence) if [ "$mode" = 0 ]; then : >"$off"; else rm -f "$off"; fi; echo 'All done.' ;;
    reset) reset ;;
    work) case $state in F | C | I | E) fail 1 'CUDA error' ;; esac ;;
    list) echo "GPU $gpu: $name (UUID: $uuid)" ;;
  esac
done
[ $action != query ] || echo '</nvidia_smi_log>'
[ -n "$found" ] || fail 6 'No devices were found'
exit $code
