// Texts on what happens to a record and its proposal after the meeting.
import { message } from '#messages';

export const tableRecord = {
  lapsed: message<{ title: string }>('Your record of the vote on “{title}” has lapsed, and does not count'),
  overturned: message<{ title: string }>('Your record of the vote on “{title}” was disowned, and does not count'),
  disowned: message<{ title: string }>('Your record of the vote on “{title}” was disowned by a councillor'),
  revised: message<{ title: string }>('“{title}” was revised after the meeting began'),
  revisedAt: message<{ times: string }>('Revised: {times}. Check that the council voted on the text as it is now.'),
};
