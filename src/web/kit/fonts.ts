/** The fonts that base.css loads. No page's HTML lists them, so whatever copies a page must add them. */
export const FONT_FILES = ['latin.woff2', 'latin-ext.woff2'];
