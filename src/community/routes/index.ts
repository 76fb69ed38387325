// Controllers that pages send their forms through, where the API does more than hand a command on. Worker threads load index.ts, and could not load these.
export { MemberController } from '../membership/membership.controller.ts';
export { RegisterImports, type RegisterBrought } from '../register/import.controller.ts';
export type { Brought, Concerned } from '../register/register.schemas.ts';
