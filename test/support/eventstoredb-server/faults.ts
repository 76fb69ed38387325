// Faults that can be injected into the test server. They are plain values, so that they can be sent to another process.

export interface Faults {
  /** Every call is answered as if the server were still starting. */
  notReady: boolean;
  /** This many appends are committed, then their connection is dropped instead of the reply. */
  loseReplies: number;
  /** This fraction of appends (0 to 1) loses its reply after the commit. */
  loseRepliesOften: number;
  /** This many appends have their connection dropped before the commit. */
  dropBeforeCommit: number;
  /** The node has no leader: it reports that in gossip, and refuses calls. */
  leaderless: boolean;
  /** A deposed leader has learnt who leads now, and says so when it refuses a call. */
  namesLeader: boolean;
  /** Clients may read and write streams, but not $all. */
  deniesAll: boolean;
  /** Clients may not write to streams whose names begin with this. */
  deniesWrites: string | null;
  /** Calls are accepted and never answered; appends are not committed. */
  hang: boolean;
  /** Appends are committed and never answered. */
  hangAfterCommit: boolean;
  /** Delays the reply to every append, in ms. */
  delay: number;
  /** Live subscriptions are dropped as too slow after this many more events. */
  dropSubscriptionAfter: number;
  /** This many subscriptions are accepted and never confirmed. */
  ignoreSubscriptions: number;
  /** Subscriptions stay open but deliver nothing. */
  muteSubscriptions: boolean;
  /** Subscriptions pause for this long after each event, ms. */
  trickle: number;
}

export const noFaults = (): Faults => ({
  notReady: false,
  leaderless: false,
  namesLeader: false,
  deniesAll: false,
  deniesWrites: null,
  loseReplies: 0,
  loseRepliesOften: 0,
  dropBeforeCommit: 0,
  hang: false,
  hangAfterCommit: false,
  delay: 0,
  dropSubscriptionAfter: Number.MAX_SAFE_INTEGER,
  ignoreSubscriptions: 0,
  muteSubscriptions: false,
  trickle: 0,
});
