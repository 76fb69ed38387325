// The paths for reading, writing and opening a live page.
export const livePath = (page: string): string => `/live/${page}`;

export const liveWriterPath = (page: string): string => `/live/${page}/write`;

export const newLivePagePath = (occasion: string, page: string): string => `/live/new/${occasion}/${page}`;
