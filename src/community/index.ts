// The community: people, members, roles, parties, and the charter with the protocols in force.
export * from './access-keys/index.ts';
export * from './charter/index.ts';
export * from './directory/index.ts';
export * from './evidence/index.ts';
export * from './founding/index.ts';
export * from './membership/index.ts';
export * from './parties/index.ts';
export * from './people/index.ts';
export * from './phones/index.ts';
export * from './register/index.ts';
export * from './restores/index.ts';
export * from './sheets/index.ts';
export * from './wordings/index.ts';
