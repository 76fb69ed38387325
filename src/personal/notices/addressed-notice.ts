// A notice that is ready to send: who gets it, and the values for its text.
import type { Certificate, Option, TableMark } from '#governance';
import type { IncidentKind, NamedIncident } from '#defence/incidents';
import type { Instant } from '#kernel';

/** The values that fill in an email's text. */
export interface Facts {
  /** The title of a proposal or protocol, or the name of a material, role or party. */
  readonly title: string;
  /** The time that the notice is about, such as a deadline. */
  readonly at?: Instant;
  /** Set for the result of a vote. */
  readonly certificate?: Certificate;
  /** The options of that vote, titled as on the ballot. */
  readonly options?: readonly Option[];
  /** Set if the vote is a show of hands. `at` is then the start of the session. */
  readonly byHands?: true;
  /** The titles of the proposals that a session can decide in the room. */
  readonly decides?: readonly string[];
  /** Adds a sentence to the text. */
  readonly note?:
    | 'noDelegation'
    | 'noWinner'
    | 'winnerLeft'
    | 'councilVotes'
    | 'councilDecided'
    | 'councilVoted'
    | 'councilMeets'
    | 'repeatsMembers'
    | 'comesSecond'
    | 'unanswered'
    | 'extended'
    | 'placeCorrected'
    | undefined;
  /** How the recipient is recorded in a vote at the council's table. */
  readonly mark?: TableMark;
  /** What became of the recipient's own record of such a vote. */
  readonly ownRecord?: 'lapsed' | 'disowned';
  /** Set if a council's vote went back to discussion after its count. */
  readonly isUndecided?: true;
  /** Set for a veto that no vote can override. */
  readonly isFinal?: true;
  /** Set if a session or a gathering was moved: its place from now on. */
  readonly movedTo?: string;
  /** The kind of alarm. `title` is then its place. */
  readonly alarm?: IncidentKind;
  /** The name of the device that raised the alarm, and what it has measured. */
  readonly device?: string;
  readonly reading?: string;
  /** What the incident of an alarm or an ending is named after. */
  readonly incident?: NamedIncident;
  /** Set if an alarm was moved away from an incident that is still open. */
  readonly leftOpen?: NamedIncident;
  /** Set if an incident was closed while a newer one is open at its place. */
  readonly isAnotherOpen?: true;
  /** Set if an incident was closed as a false alarm. */
  readonly isFalseAlarm?: true;
  /** The ids of the incidents that had become part of a closed one. */
  readonly parts?: readonly string[];
  /** Set if a loan's last day has passed. `at` is the end of that day. */
  readonly isOverdue?: true;
  /** The path of the page with the details. */
  readonly path: string;
}

/** An earlier notice that asked people to come. */
export interface Callout {
  readonly kind: 'alarm' | 'call-for-help';
  readonly path: string;
  readonly concerns: (person: string) => boolean;
}

export interface AddressedNotice {
  /**
   * The recipients' ids. If absent, the notice goes to everybody who has an email address and for whom `concerns`
   * returns true.
   */
  readonly persons?: readonly string[];
  readonly concerns?: (person: string) => boolean;
  /** Who is emailed before the others, if there are no `persons`. It must give the same answer in every round. */
  readonly comesFirst?: (person: string) => boolean;
  readonly facts: Facts;
  /** The id of what it is about, if that was not known when it was scheduled. */
  readonly subject?: string;
  /** Set if there is nothing to tell yet: when to look again. */
  readonly again?: Instant;
  /** Set if a later notice replaces this one for everybody but sirens, which get no later one. */
  readonly isOnlyForSirens?: true;
  /** Set for an ending. It has no setting of its own, and goes wherever one of these call-outs goes. */
  readonly ends?: readonly Callout[];
}
