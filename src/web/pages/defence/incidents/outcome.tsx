// How an incident ended: its closing note, and the note's earlier wordings.
import { Corrected, CorrectLink } from '#web/kit/corrected.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { ClosingWording, IncidentRow } from '#defence/incidents';
import { FindingNote, type FindingProps } from './finding.tsx';
import type { AlarmSite } from './sites.ts';

export interface OutcomeProps extends FindingProps {
  readonly site: AlarmSite | undefined;
  readonly wordings: readonly ClosingWording[];
  readonly mayCorrect: boolean;
  readonly hasThefts: boolean;
}

interface NoteProps {
  readonly visit: Visit;
  readonly state: IncidentRow['state'];
  readonly note: Pick<IncidentRow, 'cause' | 'lost' | 'change'>;
}

export function ClosingNote({ visit, state, note: { cause, lost, change } }: NoteProps) {
  const { outcome: words } = visit.words.incidents;
  const parts = [
    [state === 'false-alarm' ? words.reason : words.cause, cause],
    [words.lost, lost],
    [words.change, change],
  ];
  return (
    <>
      {parts.map(
        ([label, text]) =>
          text !== null && (
            <>
              <h3>{label}</h3>
              <UserText>{text}</UserText>
            </>
          ),
      )}
    </>
  );
}

export function IncidentOutcomeSection(props: OutcomeProps) {
  const { visit, row, site, wordings, mayCorrect, hasThefts } = props;
  const { outcome: words } = visit.words.incidents;
  const isFalseAlarm = row.state === 'false-alarm';
  const showNote = (note: NoteProps['note']) => <ClosingNote visit={visit} state={row.state} note={note} />;
  return (
    <Section class="outcome" title={words.title}>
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
      {row.lost !== null && !hasThefts && site && !visit.isPast && (
        <p class="soft">
          {words.stock} <a href={site.href}>{site.name}</a>
        </p>
      )}
      <FindingNote {...props} />
    </Section>
  );
}
