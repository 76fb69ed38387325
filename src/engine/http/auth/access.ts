// Access rules for routes. Routes are closed by default.
import { SetMetadata } from '@nestjs/common';

export type Access =
  | { readonly to: 'public'; readonly crowds?: true }
  | { readonly to: 'identified' }
  | { readonly to: 'linked' }
  | { readonly to: 'operator' }
  | { readonly to: 'devices' }
  | { readonly to: 'roles'; readonly roles: readonly string[] };

export const ACCESS = 'biolithic:access';

const grant = (access: Access) => SetMetadata(ACCESS, access);

/** Open to everybody, even without a token. If a token is sent, it must be valid. */
export const Public = () => grant({ to: 'public' });
/**
 * Like `Public`, but anonymous reads without a query are exempt from the rate limit. Use it only for cheap responses.
 */
export const ForCrowds = () => grant({ to: 'public', crowds: true });
/** Open to anybody with a valid token, even if they are not yet linked to a person in this community. */
export const ForIdentified = () => grant({ to: 'identified' });
/** Open to people linked to this community: members, applicants and representatives of parties. */
export const ForLinkedPersons = () => grant({ to: 'linked' });
/** Open to people who currently hold one of the roles. */
export const ForRoles = (...roles: readonly string[]) => grant({ to: 'roles', roles });
/** Open only to a device's key, whose id is then the command's actor. */
export const ForDevices = () => grant({ to: 'devices' });
/** Open only to the operator, who runs the service. */
export const ForOperator = () => grant({ to: 'operator' });
