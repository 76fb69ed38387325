// The view of live pages and their lines, without the delay. The delay is applied when reading.
import { instantOf } from '#kernel';
import { oneOf, temporal, view } from '#runtime';
import type { LiveEvent, LiveOccasion } from './live.events.ts';

export const liveView = view<LiveEvent>()({
  name: 'live',
  version: 2,
  tables: {
    page: temporal({
      occasion: oneOf<LiveOccasion>(),
      sentence: 'text',
      delayMinutes: 'integer',
      isOn: 'boolean',
      /** When `isOn` last changed. */
      switchedAt: 'instant',
      /** When it was last opened, changed or posted on. */
      writtenAt: 'instant',
    }),
    line: temporal({ page: 'text', text: 'text?', medium: 'text?', at: 'instant', isUp: 'boolean' }, [['page']]),
  },
  project: {
    LivePageOpened({ data: { page, occasion, sentence, delayMinutes }, time }, rows) {
      const running = { sentence, delayMinutes, isOn: true, switchedAt: instantOf(time), writtenAt: instantOf(time) };
      if (rows.page.current(page)) rows.page.change(page, running);
      else rows.page.open(page, { occasion, ...running });
    },
    LivePageChanged: ({ data: { page, sentence, delayMinutes }, time }, rows) =>
      rows.page.change(page, { sentence, delayMinutes, writtenAt: instantOf(time) }),
    LivePageEnded: ({ data, time }, rows) => rows.page.change(data.page, { isOn: false, switchedAt: instantOf(time) }),
    LiveLinePosted({ data: { page, line, text = null, medium = null }, time }, rows) {
      rows.line.open(line, { page, text, medium, at: instantOf(time), isUp: true });
      rows.page.change(page, { writtenAt: instantOf(time) });
    },
    LiveLineTakenDown: ({ data }, rows) => rows.line.change(data.line, { isUp: false }),
  },
});
