// Texts for entries that were recorded late.
import { message } from '#messages';

export const lateEntries = {
  late: message<{ happened: string; recorded: string }>('Late entry: happened on {happened}, recorded on {recorded}'),
  correction: message<{ happened: string; recorded: string }>(
    'Correction to the entry of {happened}, recorded on {recorded}',
  ),
  notYetThere: message<{ day: string; arrived: string }>(
    'On {day}, there was nothing in this lot yet. In the books, it arrived on {arrived}. Check the date: it cannot be earlier than that.',
  ),
  offeredLater: message<{ day: string; arrived: string }>(
    'In the books, this lot begins on {arrived}, so it cannot have arrived on {day}. If your date is right, ask the giver to withdraw the offer and make it again with the day that the load left.',
  ),
  missing: message<{ day: string; amount: string }>('A load of at least {amount} is missing on or before {day}.'),
  beginsLater: message<{ arrived: string }>('In the books, this lot begins on {arrived}.'),
  held: message<{ day: string; amount: string }>('On {day}, this lot held {amount}.'),
  heldLater: message<{ day: string; amount: string }>('By {day}, later entries had left only {amount}.'),
  enterMissing:
    'Check the date and the amount. If they are right, enter the missing load, or a count that found more. Then send this again.',
  changed: 'Later entries change this picture',
  known: 'This page shows what had been recorded by then. These entries were added afterwards:',
  knownOnly: 'This page shows what had been recorded by then. More was entered for those days afterwards.',
  more: 'There are more: see all entries',
  who: 'See who entered what, and why',
};
