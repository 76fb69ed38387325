// What scripts tell the server and each other, to keep the people on a shared phone apart.

export const isSharedPhone = (): boolean => 'shared' in document.body.dataset;

/** The server refuses the request if somebody else is using the browser by now. */
export const sentBy = (person: string) => ({ 'biolithic-sent-by': person });

/** The headers for fetching a page in the background, which must not keep a shared phone unlocked. */
export const REFRESH = { accept: 'text/html', 'cache-control': 'no-cache' };

/** The key in local storage whose change tells other tabs to check who is using the phone. */
export const READER_KEY = 'phone-reader';

/** The key in local storage that is `true` while the yard has unsent entries by this person. */
export const unsentKeyOf = (person: string | undefined): string => `yard-unsent:${person}`;
