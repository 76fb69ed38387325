// Explains the community's key and checkpoint, and how to use them to detect a rewritten history.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { CopyableText, type KeyAndCheckpoint } from './key-and-checkpoint.tsx';

const FILE = 'checkpoint.txt';

export function KeyPage({ visit, seal }: { readonly visit: Visit; readonly seal: KeyAndCheckpoint }) {
  const { position, say } = visit;
  const { proofs: words } = visit.words;
  return (
    <>
      <Headline detail={words.why}>
        {words.headline[0]} <b>{words.headline[1]}</b>
      </Headline>
      <div>
        <Section title={words.checkpoint({ entries: say.number(position) })}>
          <p>{words.checkpointIs}</p>
          <CopyableText>{seal.checkpoint}</CopyableText>
          <ButtonLink href={`/record/checkpoint?asOf=${position}`} download={FILE}>
            {words.save}
          </ButtonLink>
        </Section>
        <Section title={words.key}>
          <p>{words.keyIs}</p>
          <CopyableText>{seal.key}</CopyableText>
        </Section>
        <Section title={words.later}>
          <p>{words.witness}</p>
          <CopyableText>{`biolithic witness ${seal.site} --key ${seal.key} --keep ${FILE}`}</CopyableText>
          <p>{words.limits}</p>
        </Section>
      </div>
      <p class="foot">
        <a href="/receipts">{visit.words.decisions.receipt.check.title}</a>
      </p>
    </>
  );
}
