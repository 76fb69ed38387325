// The page of one neighbour: its key, its last checkpoint, and the evidence if it rewrote its history.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import { mayChooseNeighbours } from '../index.ts';
import { HistoryChangedWarning, hostOf, NeighbourStatus, NeighbourLink, type NeighbourProps } from './parts.tsx';

const SignedNote = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <details>
    <summary>{label}</summary>
    <pre>{text}</pre>
  </details>
);

export function NeighbourPage({ visit, neighbour }: NeighbourProps) {
  const { key, name, isListed, publicKey, checkpoint, keptAt, conflicts } = neighbour;
  const { title, witness, remove } = visit.words.neighbours;
  return (
    <div class="slim neighbours">
      <p class="when">
        <a href={visit.to('/neighbours')}>{title}</a>
      </p>
      <h1>
        <b>{name}</b>
      </h1>
      <p>
        <NeighbourLink neighbour={neighbour} path="/">
          {hostOf(neighbour)}
        </NeighbourLink>
      </p>
      <p class="big">{isListed ? <NeighbourStatus visit={visit} neighbour={neighbour} /> : witness.removed}</p>
      {conflicts.map((conflict) => (
        <HistoryChangedWarning visit={visit} neighbour={neighbour} conflict={conflict}>
          <SignedNote label={witness.before} text={conflict.before.note} />
          <SignedNote label={witness.after} text={conflict.after.note} />
        </HistoryChangedWarning>
      ))}
      <Section class="lead" title={witness.title}>
        <p>{witness.how}</p>
        {checkpoint && keptAt && (
          <SignedNote
            label={witness.kept({ day: visit.say.day(keptAt), entries: visit.say.number(checkpoint.size) })}
            text={checkpoint.note}
          />
        )}
        <h3>{witness.key}</h3>
        <p class="soft">{witness.compare}</p>
        <pre>{publicKey}</pre>
      </Section>
      {isListed && mayChooseNeighbours(visit.viewer) && !visit.isPast && (
        <p class="acts">
          <ButtonLink variant="secondary" href={`/neighbours/${key}/removal`}>
            {remove.title}
          </ButtonLink>
        </p>
      )}
    </div>
  );
}
