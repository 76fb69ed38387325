import { tryStorage } from '../try-storage.ts';
import { READER_KEY } from './requests.ts';

/** For the pages of a browser with one person: takes them off the screen if another tab begins to share the browser. */
export function leaveOnceShared(): void {
  tryStorage((storage) => storage.removeItem(READER_KEY));
  for (const event of ['storage', 'pageshow', 'visibilitychange'])
    addEventListener(event, () => {
      if (!tryStorage((storage) => storage.getItem(READER_KEY))) return;
      document.body.replaceChildren();
      location.replace('/phone');
    });
}
