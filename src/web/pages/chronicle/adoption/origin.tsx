// Shows where a protocol or proposal was adopted from, under its title.
import { isModel } from '#chronicle/adoption';
import type { ProtocolOrigin } from '#community';
import type { Visit } from '#web/visit.ts';

export function AdoptedFromNote({ visit, origin }: { visit: Visit; origin: ProtocolOrigin | null | undefined }) {
  if (!origin) return null;
  const words = visit.words.adoption.origin;
  const address = URL.parse(origin.address ?? '');
  return (
    <p class="soft adopted-from">
      {isModel(origin) ? words.model : words.from({ community: origin.community })}{' '}
      {address && (
        <a href={address.href} rel="nofollow noreferrer ugc">
          {words.see({ site: address.host })}
        </a>
      )}
    </p>
  );
}
