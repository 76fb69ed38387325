// The page that lists a vote's polling stations, including proposed ones that still need a second steward's agreement.
import { maySee } from '#kernel';
import type { Subject } from '#web/command-form/form.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { SubpageHeading } from '../heading.tsx';
import { pollingPhaseOf, stationPath, takesNewStations, type ProposedStation, type StationOnPage } from './station.ts';

interface Props {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly stations: readonly StationOnPage[];
}

export const formatNameList = (visit: Visit, people: readonly string[]): string =>
  visit.say.list(people.map((one) => visit.nameNotingIfLeft(one)));

/** What is happening at the stations, and until when. */
export function describePollingPhase(visit: Visit, row: ProposalRow): string {
  const { phase } = visit.words.polling.stations;
  const { opensAt, closesAt, canvassUntil } = row;
  const now = pollingPhaseOf(row);
  if (now === 'ahead' && opensAt !== null) return phase.ahead({ when: visit.formatDayAndTime(opensAt) });
  if (now === 'voting' && closesAt !== null) return phase.voting({ until: visit.formatDeadline(closesAt) });
  if (now === 'counting' && canvassUntil !== null) return phase.counting({ until: visit.formatDeadline(canvassUntil) });
  return row.frozenAt === null ? phase.notCalled : phase.over;
}

export function describeStationProgress(
  { words, say }: Visit,
  row: ProposalRow,
  { marked, papers }: StationOnPage,
): string {
  const { stations } = words.polling;
  const voters = stations.marked({ count: say.number(marked) });
  return ['ahead', 'voting'].includes(pollingPhaseOf(row))
    ? voters
    : `${voters} · ${stations.counted({ count: say.number(papers) })}`;
}

export function StationList({ visit, row, stations }: Props) {
  const words = visit.words.polling.stations;
  return (
    <ul class="news">
      {stations.map((one) => (
        <li>
          <a href={visit.to(one.href)}>{one.name}</a>
          {maySee(visit.viewer, ['community']) && (
            <span>{words.officers({ names: formatNameList(visit, one.officers) })}</span>
          )}
          {pollingPhaseOf(row) !== 'ahead' && <span>{describeStationProgress(visit, row, one)}</span>}
        </li>
      ))}
    </ul>
  );
}

/** The reader's next step, if there is one: go to their station, or end the count. */
export function StationActions({ visit, row, stations }: Props) {
  const words = visit.words.polling.stations;
  const phase = pollingPhaseOf(row);
  const mine = phase === 'voting' || phase === 'counting' ? stations.filter(({ isMine }) => isMine) : [];
  const isCounted = phase === 'counting' && stations.every(({ marked, papers, drawn }) => marked === papers && !drawn);
  const mayClose = isCounted && (mine.length > 0 || visit.actsAs('steward'));
  if (mine.length === 0 && !mayClose) return null;
  return (
    <div class="acts">
      {mayClose && <ButtonLink href={`/proposals/${row.key}/canvass/closure`}>{words.close.title}</ButtonLink>}
      {!isCounted &&
        mine.map(({ href, name }) => (
          <ButtonLink href={href}>
            {phase === 'voting' ? words.markAt({ station: name }) : words.countAt({ station: name })}
          </ButtonLink>
        ))}
    </div>
  );
}

export const mayAddStation = (visit: Visit, row: ProposalRow): boolean =>
  row.meeting === null && takesNewStations(row) && visit.actsAs('steward');

export const newStationPath = ({ key }: ProposalRow): string => `/proposals/${key}/new-station`;

function ProposedStationSection({
  visit,
  row,
  proposed,
}: Omit<Props, 'stations'> & { readonly proposed: ProposedStation }) {
  const words = visit.words.polling.stations;
  const { station, steward, name, officers } = proposed;
  const mayAgree = visit.actsAs('steward') && ![steward, ...officers].includes(visit.viewer.person ?? '');
  return (
    <Section class={mayAgree ? 'yours' : undefined} title={name}>
      <p>{words.proposed({ steward: visit.name(steward), officers: formatNameList(visit, officers) })}</p>
      {mayAgree ? (
        <PostForm action={stationPath(row.key, station)}>
          <input type="hidden" name="name" value={name} />
          {officers.map((officer) => (
            <input type="hidden" name="officers[]" value={officer} />
          ))}
          <div class="acts">
            <button class="btn">{words.agree}</button>
          </div>
        </PostForm>
      ) : (
        <p class="soft">{words.needsSecond}</p>
      )}
    </Section>
  );
}

export function StationsPage(props: Props & { readonly of: Subject; readonly proposed: readonly ProposedStation[] }) {
  const { visit, row, stations, of, proposed } = props;
  const words = visit.words.polling.stations;
  return (
    <div class="slim procedure">
      <SubpageHeading visit={visit} of={of} title={words.title} />
      <p class="big">{describePollingPhase(visit, row)}</p>
      <ErrorSummary
        visit={visit}
        labels={{ name: words.add.fields.name.label, officers: words.add.fields.officers.label }}
      />
      {proposed.map((one) => (
        <ProposedStationSection visit={visit} row={row} proposed={one} />
      ))}
      {stations.length > 0 && (
        <section>
          <StationList {...props} />
        </section>
      )}
      {stations.length + proposed.length === 0 && <p>{words.none}</p>}
      {takesNewStations(row) && !visit.actsAs('steward') && <p class="soft">{words.whoAdds}</p>}
      <StationActions {...props} />
      {mayAddStation(visit, row) && (
        <div class="acts">
          <ButtonLink variant="secondary" href={newStationPath(row)}>
            {words.add.title}
          </ButtonLink>
        </div>
      )}
    </div>
  );
}
