// The link to the request form, for readers who can use it.
import { partiesViewerRequestsFor } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';

export const mayRequestMaterial = (visit: Visit): boolean =>
  !visit.isPast && partiesViewerRequestsFor(visit).length > 0;

export const RequestMaterialLink = ({ visit }: { readonly visit: Visit }) =>
  mayRequestMaterial(visit) ? (
    <p class="acts">
      <ButtonLink href="/requests/new">{visit.words.custody.handovers.asking.title}</ButtonLink>
    </p>
  ) : null;
