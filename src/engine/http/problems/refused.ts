// A refusal as a host's own code gets it.
import { HttpException } from '@nestjs/common';
import type { Problem } from './problem.ts';

/** If a host's controller lets it pass, Nest sends the problem with its status. */
export class Refused extends HttpException {
  constructor(readonly problem: Problem) {
    super(problem, problem.status);
    this.name = 'Refused';
    this.message = `${problem.name}: ${problem.detail}`;
  }
}
