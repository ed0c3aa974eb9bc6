/** The region of a provider that joined without naming one. */
const NO_REGION = 'UNKNOWN';

/** A provider's name, with its region if it has one. */
export const inRegion = (name: string, region: string): string => (region === NO_REGION ? name : `${name}, ${region}`);

/** A region in a column of its own. */
export const regionCell = (region = ''): string => (region === NO_REGION ? '–' : region);
