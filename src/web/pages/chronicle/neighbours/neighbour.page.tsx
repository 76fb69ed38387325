// The page of one neighbour: its key, its last checkpoint, and the evidence if it rewrote its history.
import { Section } from '#web/kit/section.tsx';
import { mayChooseNeighbours } from '#chronicle/neighbours';
import { HistoryChangedWarning, hostOf, NeighbourStatus, NeighbourLink, type NeighbourProps } from './parts.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';

const SignedNote = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <details>
    <summary>{label}</summary>
    <pre>{text}</pre>
  </details>
);

export function NeighbourPage({ visit, neighbour }: NeighbourProps) {
  const { key, name, isListed, publicKey, checkpoint, keptAt, conflicts } = neighbour;
  const { witness, remove } = visit.words.neighbours;
  const mayRemove = isListed && mayChooseNeighbours(visit.viewer) && !visit.isPast;
  return (
    <div class="chronicle neighbours">
      <Headline
        detail={
          <NeighbourLink neighbour={neighbour} path="/">
            {hostOf(neighbour)}
          </NeighbourLink>
        }
        actions={
          mayRemove && (
            <More visit={visit}>
              <a href={`/neighbours/${key}/removal`}>{remove.title}</a>
            </More>
          )
        }
      >
        <b>{name}</b>
      </Headline>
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
    </div>
  );
}
