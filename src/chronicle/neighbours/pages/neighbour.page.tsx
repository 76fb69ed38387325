// The page of one neighbour: its key, its last checkpoint, and the evidence if it rewrote its history.
import { mayChooseNeighbours } from '../index.ts';
import { Breach, hostOf, Standing, TheirLink, type OfNeighbour } from './parts.tsx';

const Signed = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <details>
    <summary>{label}</summary>
    <pre>{text}</pre>
  </details>
);

export function NeighbourPage({ visit, neighbour }: OfNeighbour) {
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
        <TheirLink neighbour={neighbour} path="/">
          {hostOf(neighbour)}
        </TheirLink>
      </p>
      <p class="big">{isListed ? <Standing visit={visit} neighbour={neighbour} /> : witness.removed}</p>
      {conflicts.map((conflict) => (
        <Breach visit={visit} neighbour={neighbour} conflict={conflict}>
          <Signed label={witness.before} text={conflict.before.note} />
          <Signed label={witness.after} text={conflict.after.note} />
        </Breach>
      ))}
      <section class="lead">
        <h2>{witness.title}</h2>
        <p>{witness.how}</p>
        {checkpoint && keptAt && (
          <Signed
            label={witness.kept(visit.say.day(keptAt), visit.say.number(checkpoint.size))}
            text={checkpoint.note}
          />
        )}
        <h3>{witness.key}</h3>
        <p class="soft">{witness.compare}</p>
        <pre>{publicKey}</pre>
      </section>
      {isListed && mayChooseNeighbours(visit.viewer) && !visit.isPast && (
        <p class="acts">
          <a class="btn line" href={`/neighbours/${key}/removal`}>
            {remove.title}
          </a>
        </p>
      )}
    </div>
  );
}
