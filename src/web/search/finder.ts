// Lets a feature contribute to the search.
import type { Provider } from '@nestjs/common';

export type Finder = () => readonly never[];

export const provideFinder = (find: Finder): Provider => ({ provide: Symbol('finder'), useValue: find });
