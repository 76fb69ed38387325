// Controllers and services that pages call when a route does more than run a command. They are kept out of the main
// index, which worker threads must be able to load.
export { MemberController } from '../membership/membership.controller.ts';
export { assertSteward, RegisterImports, type RegisterUpload } from '../register/register-imports.service.ts';
export { REGISTER_MEANINGS } from '../register/columns.ts';
export { REGISTER_UPLOAD } from '../register/register-file.ts';
export type { ImportResult, AffectedPerson } from '../register/register.schemas.ts';
export { READ_COLUMNS } from '../sheets/table.schemas.ts';
export { registerLayoutsView } from '../register/layouts.view.ts';
