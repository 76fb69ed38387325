// What other features may use of sabotage reports.
export * from './sabotage.ts';
