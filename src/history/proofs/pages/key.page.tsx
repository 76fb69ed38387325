// Explains the community's key and checkpoint, and how to use them to detect a rewritten history.
import type { Visit } from '#web/visit.ts';
import { Verbatim, type KeyAndCheckpoint } from './key-and-checkpoint.tsx';

const FILE = 'checkpoint.txt';

export function KeyPage({ visit, seal }: { readonly visit: Visit; readonly seal: KeyAndCheckpoint }) {
  const { position, say } = visit;
  const { proofs: words } = visit.words;
  return (
    <>
      <h1>
        {words.headline[0]} <b>{words.headline[1]}</b>
      </h1>
      <p class="big">{words.why}</p>
      <div class="lead">
        <section>
          <h2>{words.checkpoint(say.number(position))}</h2>
          <p>{words.checkpointIs}</p>
          <Verbatim>{seal.checkpoint}</Verbatim>
          <a class="btn" href={`/record/checkpoint?asOf=${position}`} download={FILE}>
            {words.save}
          </a>
        </section>
        <section>
          <h2>{words.key}</h2>
          <p>{words.keyIs}</p>
          <Verbatim>{seal.key}</Verbatim>
        </section>
        <section>
          <h2>{words.later}</h2>
          <p>{words.witness}</p>
          <Verbatim>{`biolithic witness ${seal.site} --key ${seal.key} --keep ${FILE}`}</Verbatim>
          <p>{words.limits}</p>
        </section>
      </div>
      <p class="foot">
        <a href={visit.to('/record')}>{words.toRecord}</a>{' '}
        <a href="/receipts">{visit.words.decisions.receipt.check.title}</a>
      </p>
    </>
  );
}
