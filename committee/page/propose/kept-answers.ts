/** A stranger's proposal decides what is asked, and a stranger's contract what is answered. */
const MOST_CHARACTERS = 16_000_000;

/** An endpoint's answers as text, by what was asked. When it is full, it forgets those that were used longest ago. */
export class KeptAnswers {
  /** In the order of their last use. */
  readonly #answers = new Map<string, string>();
  #characters = 0;

  get(request: string): string | undefined {
    const answer = this.#answers.get(request);
    if (answer !== undefined) this.set(request, answer);

    return answer;
  }

  set(request: string, answer: string): void {
    this.#forget(request);
    if (this.#characters > MOST_CHARACTERS) this.#forgetOlderHalf();

    this.#answers.set(request, answer);
    this.#characters += request.length + answer.length;
  }

  clear(): void {
    this.#answers.clear();
    this.#characters = 0;
  }

  #forgetOlderHalf(): void {
    for (const request of this.#answers.keys()) {
      if (this.#characters <= MOST_CHARACTERS / 2) return;

      this.#forget(request);
    }
  }

  #forget(request: string): void {
    const answer = this.#answers.get(request);
    if (answer === undefined) return;

    this.#answers.delete(request);
    this.#characters -= request.length + answer.length;
  }
}
