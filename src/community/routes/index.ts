// Controllers and services that pages call when a route does more than run a command. They are kept out of the main
// index, which worker threads must be able to load.
export { MemberController } from '../membership/membership.controller.ts';
export { assertSteward, RegisterImports, type RegisterBrought } from '../register/import.controller.ts';
export { REGISTER_MEANINGS } from '../register/columns.ts';
export { REGISTER_UPLOAD } from '../register/register-file.ts';
export type { Brought, Concerned } from '../register/register.schemas.ts';
export { READ_COLUMNS } from '../sheets/table.schemas.ts';
export { registerLayouts } from '../register/layouts.view.ts';
