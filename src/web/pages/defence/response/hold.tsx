// The hold section of an incident's page: the lots on hold, or links for ordering or renewing a hold.
import type { ComponentChildren, VNode } from 'preact';
import { isHoldActive, isSameSite, repeatNeedsVoteUntil } from '#community';
import { holdsView, lotsOnHold, materialCustodyView, recentHolds, type HoldRow, type LotRow } from '#custody';
import type { IncidentRow } from '#defence/incidents';
import { quantityOf } from '#kernel';
import { newProposalPath } from '#web/pages/governance/proposals/proposing/links.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeHold } from '#web/kit/hold-words.ts';

const MAX_LISTED = 12;

interface Props {
  readonly visit: Visit;
  readonly hold: HoldRow;
}

const HoldPanel = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <Section id="hold" class="hold" title={title}>
    {children}
  </Section>
);

/** @param isElsewhere whether to show each lot's location */
function HeldLotList({ visit, lots, isElsewhere }: { visit: Visit; lots: readonly LotRow[]; isElsewhere?: boolean }) {
  const more = lots.length - MAX_LISTED;
  return (
    <ul>
      {lots.slice(0, MAX_LISTED).map((lot) => (
        <li>
          <MaterialSwatch code={lot.material} />
          <span>
            <a href={visit.to(`/lots/${lot.key}`)}>{visit.materialName(lot.material) ?? lot.material}</a>
            <span class="hint">
              {visit.formatWeighed(quantityOf(lot))}
              {isElsewhere && ` · ${lot.location}`}
            </span>
          </span>
        </li>
      ))}
      {more > 0 && <li>{visit.words.holds.more({ count: more })}</li>}
    </ul>
  );
}

function RenewHoldLink({ visit, hold }: Props) {
  const { holds: words } = visit.words;
  if (visit.isPast || !visit.community?.rules.holds || visit.now >= repeatNeedsVoteUntil(hold)) return null;
  return (
    <p class="quiet">
      {words.needsVote({ day: visit.say.end.day(repeatNeedsVoteUntil(hold)) })}{' '}
      <a href={newProposalPath({ kind: 'repeat-hold', hold: hold.key })}>{words.propose}</a>
    </p>
  );
}

function ActiveHold({ visit, hold, there, moved }: Props & ReturnType<typeof lotsOnHold>) {
  const { holds: words } = visit.words;
  const isSteward = visit.viewer.roles.includes('steward');
  return (
    <HoldPanel title={words.lotsOnHold({ count: there.length + moved.length })}>
      <MaterialPatterns codes={[...there, ...moved].map(({ material }) => material)} />
      <p class="soft">
        {describeHold(visit, hold)} {words.onlyMoved}
      </p>
      {there.length > 0 && <HeldLotList visit={visit} lots={there} />}
      {there.length > MAX_LISTED && hold.place !== null && (
        <a href={visit.to(`/places/${hold.place}`)}>{words.seePlace}</a>
      )}
      {moved.length > 0 && <h3>{words.moved}</h3>}
      {moved.length > 0 && <HeldLotList visit={visit} lots={moved} isElsewhere />}
      {!visit.isPast && (
        <div class="acts">
          {isSteward ? (
            <ButtonLink variant="secondary" href={`/holds/${hold.key}/lift`}>
              {words.lift.title}
            </ButtonLink>
          ) : (
            words.askSteward
          )}
        </div>
      )}
      <RenewHoldLink visit={visit} hold={hold} />
    </HoldPanel>
  );
}

function EndedHold({ visit, hold }: Props) {
  const { holds: words } = visit.words;
  return (
    <HoldPanel title={words.ended}>
      <p class="soft">
        {describeHold(visit, hold)}{' '}
        {hold.liftedBy !== null && words.liftedBy({ name: visit.capitalisedName(hold.liftedBy) })}
      </p>
      <RenewHoldLink visit={visit} hold={hold} />
    </HoldPanel>
  );
}

function renderOrderHoldLink({ viewer, community, words }: Visit, incident: IncidentRow): VNode | undefined {
  const mayOrder = viewer.roles.some((role) => role === 'keeper' || role === 'guardian');
  if (!mayOrder || !community?.rules.holds || incident.location === null) return undefined;
  return (
    <ButtonLink variant="secondary" href={`/incidents/${incident.key}/hold`}>
      {words.holds.order.submit}
    </ButtonLink>
  );
}

/** The incident's hold, or else the link for ordering one. */
export async function renderHold(
  visit: Visit,
  incident: IncidentRow,
): Promise<{ section?: VNode; link?: VNode | undefined }> {
  const tables = await visit.read(holdsView);
  const isOpen = incident.state === 'open';
  // A recent hold from an earlier incident at the same site blocks a new one, so that hold is shown instead.
  // So is an active hold that was ordered before the incident's place was corrected, until somebody lifts it.
  const applies = (one: HoldRow) =>
    isSameSite(one, incident) || (one.incident === incident.key && isHoldActive(one, visit.now));
  const recent = isOpen ? recentHolds(tables, visit.now).find(applies) : undefined;
  const canOrder = isOpen && !recent && !visit.isPast;
  if (canOrder) return { link: renderOrderHoldLink(visit, incident) };
  const hold = recent ?? [...tables.hold.scan({ incident: incident.key })].at(-1);
  if (!hold) return {};
  if (!isHoldActive(hold, visit.now)) return { section: <EndedHold visit={visit} hold={hold} /> };
  const lots = lotsOnHold(tables, await visit.read(materialCustodyView), hold);
  return { section: <ActiveHold visit={visit} hold={hold} {...lots} /> };
}
