// Links to adopting a protocol, shown on pages where somebody is about to propose one.
import { modelProtocols } from '../index.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

export function Models({ visit }: { readonly visit: Visit }) {
  return (
    <ul class="news">
      {modelProtocols(visit.say.language).map(({ source, title, prose }) => (
        <li>
          <a href={visit.to(`/adoption/models/${source.protocol}`)}>{title}</a>
          <span>{prose}</span>
        </li>
      ))}
    </ul>
  );
}

/** If the community has no protocol yet, the models are listed directly. */
export function AdoptionOffer({ visit, isFirst }: { readonly visit: Visit; readonly isFirst: boolean }) {
  const words = visit.words.adoption;
  return (
    <Section class="adoption-offer" title={isFirst ? words.models.title : words.offer.title}>
      {isFirst ? <Models visit={visit} /> : <p class="soft">{words.offer.hint}</p>}
      <p class="foot">
        <a href="/adoption">{isFirst ? words.offer.another : words.title}</a>
      </p>
    </Section>
  );
}

/** A line of links to the models, shown above the form for a community's first protocol. */
export function ModelLinks({ visit }: { readonly visit: Visit }) {
  const words = visit.words.adoption;
  return (
    <p class="model-links">
      <span>{words.offer.instead}</span>
      {modelProtocols(visit.say.language).map(({ source, title }) => (
        <a href={`/adoption/models/${source.protocol}`}>{title}</a>
      ))}
    </p>
  );
}
