// Lists the temporary measures ordered by votes, emergency sessions and guardians.
import type { ComponentChildren } from 'preact';
import type { EMERGENCY_DECISION_KINDS, mandatesView } from '#governance';
import type { Page, ReaderOf } from '#runtime';
import { RallyHelpButton } from '#defence/calls-for-help/pages/section.tsx';
import { seesAllDecisions } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { mayPropose, newProposalPath } from '#governance/enactment/pages/guardian.ts';

export type Mandates = ReaderOf<(typeof mandatesView)['tables']>;
export type MandateRow<T extends keyof Mandates> = NonNullable<ReturnType<Mandates[T]['get']>>;

interface Props {
  readonly visit: Visit;
}

interface ListProps<Row> extends Props {
  readonly text: { readonly title: string; readonly about: string; readonly none: string };
  readonly page: Page<Row>;
  readonly acts?: ComponentChildren;
  readonly children: (row: Row) => ComponentChildren;
}

function MandateLinks({ visit }: Props) {
  const { barriers, rallies, emergencies } = visit.words.guardians;
  if (!seesAllDecisions(visit.viewer)) return null;
  const lists = { '/barriers': barriers, '/rallies': rallies, '/emergency-decisions': emergencies };
  return (
    <p class="foot">
      {Object.entries(lists).map(([path, { title }]) => path !== visit.path && <a href={visit.to(path)}>{title}</a>)}
    </p>
  );
}

export function MandateList<Row>({ visit, text, page, acts, children }: ListProps<Row>) {
  return (
    <div class="slim procedure">
      <h1>
        <b>{text.title}</b>
      </h1>
      <p>{text.about}</p>
      <div class="acts">{acts}</div>
      <div class="lead">
        {page.rows.length === 0 && <p class="soft">{text.none}</p>}
        {page.rows.map((row) => (
          <section>{children(row)}</section>
        ))}
      </div>
      <Pager visit={visit} next={page.next} inline button />
      <MandateLinks visit={visit} />
    </div>
  );
}

/**
 * Shows whether an emergency decision or a guardian's order has been ratified. If not, links to a proposal to ratify
 * it.
 */
export function RatificationStatus({ visit, decision }: Props & { readonly decision: MandateRow<'decision'> }) {
  const words = visit.words.guardians.emergencies;
  const { key, what, until, ratifiedBy } = decision;
  const deed = words.what[what as (typeof EMERGENCY_DECISION_KINDS)[number]];
  if (ratifiedBy !== null)
    return (
      <p>
        {deed} <a href={visit.to(`/proposals/${ratifiedBy}`)}>{words.ratified}</a>
      </p>
    );
  return (
    <>
      <p>
        {deed} {visit.now < until ? words.expires({ until: visit.formatDeadline(until) }) : words.expired}{' '}
        {words.notAgain}
      </p>
      {mayPropose(visit) && (
        <div class="acts">
          <ButtonLink variant="secondary" href={newProposalPath({ kind: 'ratify-emergency', decision: key })}>
            {words.ratify}
          </ButtonLink>
        </div>
      )}
    </>
  );
}

export const ProposeRallyLink = ({ visit }: Props) =>
  mayPropose(visit) ? (
    <ButtonLink variant="secondary" href={newProposalPath({ kind: 'mandate-rally' })}>
      {visit.words.guardians.rallies.propose}
    </ButtonLink>
  ) : null;

export function RalliesPage({
  visit,
  page,
  mandates,
}: Props & { readonly page: Page<MandateRow<'rally'>>; readonly mandates: Mandates }) {
  const { rallies } = visit.words.guardians;
  return (
    <MandateList visit={visit} text={rallies} page={page} acts={<ProposeRallyLink visit={visit} />}>
      {({ key, title, purpose, place, until }) => {
        const decision = mandates.decision.get(key);
        return (
          <>
            <h2>
              <a href={visit.to(`/proposals/${key}`)}>{title}</a>
            </h2>
            <p>
              <b>{(visit.now < until ? rallies.on : rallies.over)({ place, until: visit.formatDeadline(until) })}</b>
            </p>
            <UserText>{purpose}</UserText>
            {visit.now < until && <RallyHelpButton visit={visit} rally={key} />}
            {decision && <RatificationStatus visit={visit} decision={decision} />}
          </>
        );
      }}
    </MandateList>
  );
}

export type EmergencyListItem = MandateRow<'decision'> & { readonly title: string; readonly href: string };

export const EmergenciesPage = ({ visit, page }: Props & { readonly page: Page<EmergencyListItem> }) => (
  <MandateList visit={visit} text={visit.words.guardians.emergencies} page={page}>
    {(decision) => (
      <>
        <h2>
          <a href={visit.to(decision.href)}>{decision.title}</a>
        </h2>
        <RatificationStatus visit={visit} decision={decision} />
      </>
    )}
  </MandateList>
);
