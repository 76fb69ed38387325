import { msOfLocalTime } from '#kernel';

/** Returns a function that converts a local date and time to epoch milliseconds. A missing time counts as noon. */
export function localTimeConverter(timeZone: string): (day: string, time: string) => number {
  return (day, time) => {
    const local = `${day}T${time || '12:00'}`;
    return /[Z+-]/.test(time) ? Date.parse(local) : msOfLocalTime(local, timeZone);
  };
}
