// How an incident ended: its closing note, and the note's earlier wordings.
import { Corrected, CorrectLink } from '#web/kit/corrected.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { ClosingWording, IncidentRow } from '../index.ts';
import type { AlarmSite } from './sites.ts';

export interface OutcomeProps {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly site: AlarmSite | undefined;
  readonly wordings: readonly ClosingWording[];
  readonly mayCorrect: boolean;
}

export function IncidentOutcomeSection({ visit, row, site, wordings, mayCorrect }: OutcomeProps) {
  const { outcome: words, states } = visit.words.incidents;
  const isFalseAlarm = row.state === 'false-alarm';
  const showNote = ({ cause, lost, change }: Pick<IncidentRow, 'cause' | 'lost' | 'change'>) =>
    [
      [isFalseAlarm ? words.reason : words.cause, cause],
      [words.lost, lost],
      [words.change, change],
    ].map(
      ([label, text]) =>
        text !== null && (
          <>
            <h3>{label}</h3>
            <UserText>{text}</UserText>
          </>
        ),
    );
  return (
    <Section class="outcome" title={isFalseAlarm ? states['false-alarm'] : words.title}>
      <p class="soft">
        {words.by({ name: visit.name(row.closedBy ?? ''), when: visit.say.dayAndTime(row.closedAt ?? row.openedAt) })}
      </p>
      {showNote(row)}
      {mayCorrect && (
        <CorrectLink
          visit={visit}
          href={`/incidents/${row.key}/${isFalseAlarm ? 'false-alarm' : 'closure'}/correction`}
        />
      )}
      <Corrected visit={visit} wordings={wordings} show={showNote} />
      {row.lost !== null && site && !visit.isPast && (
        <p class="soft">
          {words.stock} <a href={site.href}>{site.name}</a>
        </p>
      )}
    </Section>
  );
}
