// Texts that name the votes behind a rule.
import type { Body } from '#community';
import { message, sentence, type Link } from '#messages';

export const ruleVotes = {
  /** An act is followed by its body, or by its day. */
  act: {
    adopted: 'Adopted',
    broughtBack: 'Brought back',
    amended: 'Amended',
    renewed: 'Renewed',
    raised: 'Raised',
    confirmed: 'Confirmed',
    repealed: 'Repealed',
    lifted: 'Lifted',
  },
  by: { members: 'by the members', council: 'by the council', emergency: 'by an emergency meeting' },
  founders: message<{ day: string }>('Agreed by the founders, {day}'),
  thisVersion: 'This version:',
  on: message<{ day: string }>('{day}'),
  count: message<{ yes: string; no: string; isAnnulled: boolean }>(
    '{yes} to {no}{isAnnulled, select, true { (annulled)} other {}}',
  ),
  yesAndNo: message<{ yes: string; no: string }>('{yes} yes, {no} no'),
  /** `changers` is `same` if that body made every later change too. */
  lead: sentence<{
    body: Body | 'emergency';
    day: string | undefined;
    isBack: boolean;
    count: string | undefined;
    amendments: number;
    changers: 'same' | 'other';
    link: Link;
  }>(
    '{body, select, council {The council} emergency {An emergency meeting} other {The members}} {isBack, select, true {brought it back} other {adopted it}}{hasDay, select, true { on {day}} other {}}{hasCount, select, true { by <b>{count}</b>} other {}}{amendments, plural, =0 {} other {{changers, select, same {, and <link>amended it {amendments, plural, =1 {once} =2 {twice} other {# times}}</link>} other {. It was <link>amended {amendments, plural, =1 {once} =2 {twice} other {# times}}</link>}}}}.',
  ),
};
