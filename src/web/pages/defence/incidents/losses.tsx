// An incident's losses: what was stolen, what came back, and what stock counts found missing.
import { heapsView, listCountedShortfalls, materialCustodyView, stockCountsView } from '#custody';
import type { CustodyTables, Theft } from '#custody';
import { changePath } from '#web/pages/custody/heaps/change.form.ts';
import { describeMaterialAmount, formatLotName } from '#web/pages/custody/lots/naming.ts';
import type { Commands } from '#http';
import { after, isPositive, subtract, type Quantity } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { LinkTheft } from '#defence/incidents/incident.commands.ts';
import { incidentsView, listIncidentThefts, type IncidentRow, type IncidentTheft } from '#defence/incidents';

/** The page on which a keeper books a theft. It leads other members to a report. */
export const theftPath = (incident?: string, lot?: string): string =>
  `/thefts/new${lot === undefined ? '' : `/${lot}`}${incident === undefined ? '' : `?incident=${incident}`}`;

/** Asks the decider. No lot has the incident's id, so whoever may is told that nothing was stolen from it. */
export async function mayLinkThefts({ viewer: { person }, isPast }: Visit, { key }: IncidentRow, commands: Commands) {
  if (isPast || person === undefined) return false;
  const refusal = await commands.previewRejection(Object.assign(new LinkTheft(), { incident: key, lot: key }), person);
  return refusal?.name === 'NothingStolen';
}

export interface Losses {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly custody: CustodyTables;
  readonly thefts: readonly IncidentTheft[];
  readonly counts: Parameters<typeof listCountedShortfalls>[0];
}

export async function loadLosses(visit: Visit, row: IncidentRow): Promise<Losses> {
  const thefts = listIncidentThefts(await visit.read(incidentsView), await visit.read(heapsView), row);
  const counts = await visit.read(stockCountsView);
  return { visit, row, custody: await visit.read(materialCustodyView), thefts, counts };
}

export const describeGoods = (
  { visit, custody }: Pick<Losses, 'visit' | 'custody'>,
  theft: Theft,
  part: Quantity = theft.taken,
): string => describeMaterialAmount(visit, custody, { ...part, material: theft.material });

function TheftLinks({ visit, theft }: { readonly visit: Visit; readonly theft: IncidentTheft }) {
  const { custody, incidents } = visit.words;
  const { lot, incident, missing } = theft;
  return (
    <p class="acts">
      {isPositive(missing) && visit.actsAs('keeper') && (
        <a href={changePath(lot, 'recovered')}>{custody.heaps.forms.recovered.title}</a>
      )}
      <a href={`/incidents/${incident}/thefts/${lot}/removal`}>{incidents.unlinkTheft.title}</a>
    </p>
  );
}

function TheftList({ mayEdit, ...losses }: Losses & { readonly mayEdit?: boolean }) {
  const { visit, thefts } = losses;
  const { losses: words } = visit.words.incidents;
  return (
    <ul class="news losses">
      {thefts.map((theft) => {
        const { lot, owner, taken, missing } = theft;
        const back = subtract(taken, missing);
        const amounts = { taken: visit.formatWeighed(taken), back: visit.formatWeighed(back) };
        return (
          <li>
            <b>
              {isPositive(missing)
                ? words.missing({ goods: describeGoods(losses, theft, missing) })
                : words.allBack({ goods: describeGoods(losses, theft) })}
            </b>
            {isPositive(missing) && <p>{words.amounts({ ...amounts, isBack: isPositive(back) })}</p>}
            <span class="small">
              <a href={visit.to(`/lots/${lot}`)}>{formatLotName(visit, lot)}</a> ·{' '}
              {words.owner({ name: visit.name(owner) })}
            </span>
            {mayEdit && <TheftLinks visit={visit} theft={theft} />}
          </li>
        );
      })}
    </ul>
  );
}

type SectionProps = Losses & { readonly mayEdit?: boolean; readonly id?: string };

function TheftsSection(props: SectionProps) {
  if (props.thefts.length === 0) return null;
  return (
    <Section id={props.id} title={props.visit.words.incidents.losses.title}>
      <TheftList {...props} />
      {props.mayEdit && <p class="soft small">{props.visit.words.incidents.losses.wrong}</p>}
    </Section>
  );
}

/** Nothing links a count to an incident, so counts are chosen by place and time. */
function ShortfallsSection({ visit, row, custody, counts }: Losses) {
  const until = after(row.closedAt ?? visit.now, { days: 7 });
  const shortfalls = [...listCountedShortfalls(counts, row.place, row.openedAt, until)];
  if (shortfalls.length === 0) return null;
  const { counts: words } = visit.words.custody;
  const outcomes = { ...words.outcomes, booked: words.lost, agrees: words.lost };
  return (
    <Section title={words.shortfalls.title}>
      <p class="soft">{words.shortfalls.about}</p>
      <ul class="news losses">
        {shortfalls.map(({ count, outcome, missing }) => (
          <li>
            <b>{describeMaterialAmount(visit, custody, missing)}</b>
            <p>{outcomes[outcome]}</p>
            <a class="small" href={visit.to(`/counts/${count.key}`)}>
              {words.by({ who: visit.name(count.countedBy), when: visit.say.moment(count.occurredAt) })}
            </a>
          </li>
        ))}
      </ul>
    </Section>
  );
}

export const LossesSection = (props: SectionProps) => (
  <>
    <TheftsSection {...props} />
    <ShortfallsSection {...props} />
  </>
);

/** For the closing form, so that nobody books them again. */
export const LossesBeforeClosing = (losses: Losses) =>
  losses.thefts.length > 0 && (
    <div class="meanwhile">
      <p>{losses.visit.words.incidents.losses.booked}</p>
      <TheftList {...losses} />
    </div>
  );
