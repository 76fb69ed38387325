// Where a live page is read, written and opened.
export const livePath = (page: string): string => `/live/${page}`;

export const deskPath = (page: string): string => `/live/${page}/write`;

export const openingPath = (occasion: string, page: string): string => `/live/new/${occasion}/${page}`;
