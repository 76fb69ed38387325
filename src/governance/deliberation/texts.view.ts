// The view of every proposal revision, and every version of each protocol that has been in force.
import { contentHash, instantOf } from '#kernel';
import type { CharterEvent, Privacy, Clause, ProtocolOrigin, Body } from '#community';
import { temporal, view, json, nullable, oneOf, type RowsOf } from '#runtime';
import { pickTextFields, type ProposedText, type Measure } from '../proposal-state/measure.ts';
import type { ProposalEvent, Shown } from '../proposal-state/proposal.events.ts';
import { withoutNames } from '../proposal-state/generated-titles.ts';

/** How a protocol's text went out of force. */
export const ENDINGS = ['replaced', 'repealed', 'ended'] as const;
type Ending = (typeof ENDINGS)[number];

type AcceptedAmendment = { readonly amendment: string; readonly author: string };

const tables = {
  /** Proposal revisions, keyed by `textKey`. */
  revision: temporal(
    {
      proposal: 'text',
      /** Revision 1 is the first draft. */
      revision: 'integer',
      /** Who may read it: 'community', or 'public' if this revision was admitted or written after admission. */
      shown: oneOf<Shown>(),
      title: 'text',
      prose: 'text',
      measure: json<Measure>(),
      topic: 'text?',
      /** The ids of the proposals that must be enacted first. */
      requires: json<readonly string[]>(),
      privacy: nullable(oneOf<Privacy>()),
      decidedBy: oneOf<Body>(),
      /** The ids of the attached files. */
      attachments: json<readonly string[]>(),
      /**
       * The hash of the text, including how it is voted on, and its attachments. If this revision is frozen for a
       * vote, `ProposalFrozen` records the same hash.
       */
      textHash: 'text',
      /** Set if the revision came from an accepted amendment. */
      amendment: nullable(json<AcceptedAmendment>()),
      writtenAgainst: 'integer',
      writtenAt: 'instant',
      /** When this revision was last frozen. */
      frozenAt: 'instant?',
    },
    [['proposal']],
  ),
  /** The current revision number, keyed by ProposalId. */
  present: temporal({ revision: 'integer' }),
  /** Every file that a revision has had, keyed by the attachment's id. The name is encrypted. */
  attachment: temporal({
    proposal: 'text',
    hash: 'text',
    name: 'text',
    size: 'integer',
    mediaType: 'text',
    attachedAt: 'instant',
  }),
  /** Current and past protocol versions, keyed by `protocolTextKey`. */
  protocolText: temporal(
    {
      protocol: 'text',
      /** The version number under this protocol code, counted from 1. */
      revision: 'integer',
      title: 'text',
      prose: 'text',
      clauses: json<readonly Clause[]>(),
      /** Set if the text was adopted from another community. */
      origin: nullable(json<ProtocolOrigin>()),
      /** The expiry date, if it has one. */
      until: 'instant?',
      /** The proposal that enacted it. */
      proposal: 'text',
      charterRevision: 'integer',
      /** The log position at which this version came into force. */
      from: 'integer',
      enactedAt: 'instant',
      /** The log position at which this version ceased to apply. */
      endedFrom: 'integer?',
      endedAt: 'instant?',
      ending: nullable(oneOf<Ending>()),
      /** The proposal that replaced or repealed it. */
      endedBy: 'text?',
    },
    [['protocol']],
  ),
  /** The number of versions so far, keyed by protocol code. */
  protocolTexts: temporal({ count: 'integer', inForce: 'boolean' }),
};

type Rows = RowsOf<typeof tables>;

export const textKey = (proposal: string, revision: number): string => `${proposal}.${revision}`;
export const protocolTextKey = (protocol: string, revision: number): string => `${protocol}.${revision}`;

interface Written extends ProposedText {
  readonly amendment?: AcceptedAmendment;
  readonly proposal: string;
  readonly writtenAgainst: number;
}

function addRevision(
  rows: Rows,
  { proposal, writtenAgainst, amendment, ...text }: Written,
  time: number,
  shown: Shown,
): void {
  const present = rows.present.current(proposal);
  const revision = (present?.revision ?? 0) + 1;
  rows.present.put(proposal, { revision });
  const { title, prose, measure, topic = null, requires = [], privacy = null } = withoutNames(text);
  const textHash = contentHash(pickTextFields(text));
  rows.revision.open(textKey(proposal, revision), {
    proposal,
    revision,
    shown,
    title,
    prose,
    measure,
    topic,
    requires,
    privacy,
    decidedBy: text.decidedBy ?? 'members',
    attachments: text.attachments ?? [],
    textHash,
    amendment: amendment ?? null,
    writtenAgainst,
    writtenAt: instantOf(time),
    frozenAt: null,
  });
}

const currentRevisionKey = (rows: Rows, proposal: string): string =>
  textKey(proposal, rows.present.require(proposal).revision);

function endProtocolVersion(
  rows: Rows,
  protocol: string,
  ending: Ending,
  { position, time }: { readonly position: number; readonly time: number },
  endedBy: string | null,
): void {
  const texts = rows.protocolTexts.current(protocol);
  if (!texts?.inForce) return;
  rows.protocolText.change(protocolTextKey(protocol, texts.count), {
    endedFrom: position,
    endedAt: instantOf(time),
    ending,
    endedBy,
  });
  rows.protocolTexts.change(protocol, { inForce: false });
}

export const textsView = view<CharterEvent | ProposalEvent>()({
  name: 'texts',
  version: 9,
  tables,
  project: {
    ProposalDrafted: ({ data, time }, rows) => addRevision(rows, data, time, 'community'),
    ProposalRevised: ({ data, time }, rows) => addRevision(rows, data, time, data.admitted ? 'public' : 'community'),
    ProposalRebased: ({ data, time }, rows) => addRevision(rows, data, time, 'public'),
    AttachmentAdded({ data: { attachment, ...data }, time }, rows) {
      rows.attachment.put(attachment, { ...data, attachedAt: instantOf(time) });
    },
    ProposalAdmitted: ({ data }, rows) =>
      rows.revision.change(currentRevisionKey(rows, data.proposal), { shown: 'public' }),
    ProposalFrozen: ({ data, time }, rows) =>
      rows.revision.change(currentRevisionKey(rows, data.proposal), { frozenAt: instantOf(time) }),

    ProtocolEnacted(event, rows) {
      const { protocol, title, prose, clauses, origin = null, until = null, proposal, charterRevision } = event.data;
      endProtocolVersion(rows, protocol, 'replaced', event, proposal);
      const texts = rows.protocolTexts.current(protocol);
      const revision = (texts?.count ?? 0) + 1;
      rows.protocolTexts.put(protocol, { count: revision, inForce: true });
      rows.protocolText.open(protocolTextKey(protocol, revision), {
        protocol,
        revision,
        title,
        prose,
        clauses,
        origin,
        until,
        proposal,
        charterRevision,
        from: event.position,
        enactedAt: instantOf(event.time),
        endedFrom: null,
        endedAt: null,
        ending: null,
        endedBy: null,
      });
    },
    EmergencyRatified({ data: { stands } }, rows) {
      if (stands?.kind !== 'protocol') return;
      const { protocol, until } = stands;
      rows.protocolText.change(protocolTextKey(protocol, rows.protocolTexts.require(protocol).count), { until });
    },
    ProtocolRepealed: (event, rows) =>
      endProtocolVersion(rows, event.data.protocol, 'repealed', event, event.data.proposal),
    ProtocolEnded: (event, rows) => endProtocolVersion(rows, event.data.protocol, 'ended', event, null),
  },
});
