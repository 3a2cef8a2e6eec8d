// What the recording of a story says. Its translation is a list in the same order, so it need not repeat the English.

/**
 * @param {{ task?: string, scenes: Pick<import('./recording.js').RecordedScene, 'sentence' | 'question'>[] }} recording
 * @returns {[text: string, claims?: import('../../core/model/types.js').BareClaim[]][]} a reason comes with its claims
 */
export function textsOf({ scenes, task }) {
  /** @type {ReturnType<typeof textsOf>} */
  const texts = task ? [[task]] : [];
  for (const { sentence, question } of scenes) {
    texts.push([sentence]);
    if (question) texts.push([question.text]);
    if (question?.because) texts.push([question.because]);
    question?.choices.forEach(({ reason }, at) => texts.push([reason, question.claims?.[at]]));
  }
  return texts;
}
