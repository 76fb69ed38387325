// Links to adopting a protocol, shown on pages where somebody is about to propose one.
import { listModelProtocols } from '#chronicle/adoption';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

export function ModelProtocolList({ visit }: { readonly visit: Visit }) {
  return (
    <ul class="news">
      {listModelProtocols(visit.say.language).map(({ source, title, prose }) => (
        <li>
          <a href={visit.to(`/adoption/models/${source.protocol}`)}>{title}</a>
          <span>{prose}</span>
        </li>
      ))}
    </ul>
  );
}

/**
 * Invites the reader to adopt an existing protocol. If the community has no protocol yet, it also lists the model
 * protocols.
 */
export function AdoptionOffer({ visit, isFirst }: { readonly visit: Visit; readonly isFirst: boolean }) {
  const words = visit.words.adoption;
  return (
    <Section class="adoption-offer" title={isFirst ? words.models.title : words.offer.title}>
      {isFirst ? <ModelProtocolList visit={visit} /> : <p class="soft">{words.offer.hint}</p>}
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
      {listModelProtocols(visit.say.language).map(({ source, title }) => (
        <a href={`/adoption/models/${source.protocol}`}>{title}</a>
      ))}
    </p>
  );
}
