// Texts for entries that were recorded late.
import { message } from '#messages';

export const lateEntries = {
  late: message<{ happened: string; recorded: string }>('Late entry: happened on {happened}, recorded on {recorded}'),
  correction: message<{ happened: string; recorded: string }>(
    'Correction to the entry of {happened}, recorded on {recorded}',
  ),
  changed: 'Later entries change this picture',
  known: 'This page shows what had been recorded by then. These entries were added afterwards:',
  more: 'There are more: see all entries',
};
