// Lays out the lines of minutes, on their own page, the meeting's and an agreement's.
import { maySee } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { createVoice, type Line, type Voice } from '#governance/sessions/paper/line.ts';

export const voiceOf = (visit: Visit): Voice =>
  createVoice({
    language: visit.say.language,
    timeZone: visit.say.timeZone,
    viewer: visit.viewer,
    isMember: maySee(visit.viewer, ['community']),
    nameOf: (person) => visit.nameOf(person),
    statementOf: ({ statement }) => visit.open(statement),
  });

interface Props {
  readonly visit: Visit;
  readonly session: string;
  readonly isReadOnly?: boolean;
}

function LineOfMinutes({ visit, session, line, isReadOnly }: Props & { readonly line: Line }) {
  const { kind, label, text, detail, earlier, agreement, objection } = line;
  if (kind === 'fact') return <p class="fact">{text}</p>;
  if (kind === 'result')
    return (
      <p class="fact">
        <b>{text}</b>
      </p>
    );
  return (
    <div class={`noted is-${kind}`}>
      {label && <b>{label} </b>}
      {kind === 'agreement' ? (
        <a href={visit.to(`/agreements/${agreement}`)}>{text}</a>
      ) : (
        <UserText as="span">{text}</UserText>
      )}
      {detail && <small> {detail}</small>}
      {earlier && [' ', <UserText class="no-print">{earlier}</UserText>]}
      {objection && objection.by === visit.viewer.person && !visit.isPast && !isReadOnly && (
        <ActionButton
          action={`/sessions/${session}/objections/${objection.objection}/withdrawal`}
          variant="link"
          class="no-print"
        >
          {visit.words.minutes.object.withdraw}
        </ActionButton>
      )}
    </div>
  );
}

export const Lines = ({ lines, ...props }: Props & { readonly lines: readonly Line[] }) => (
  <>
    {lines.map((line) => (
      <LineOfMinutes {...props} line={line} />
    ))}
  </>
);
