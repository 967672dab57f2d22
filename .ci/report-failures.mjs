/** A reporter for Vitest, which by itself prints the reason for a failure only after the last test, perhaps hours later. */
// biome-ignore lint/style/noDefaultExport: Vitest asks for it.
export default class ReportFailures {
  onTestCaseResult(test) {
    for (const { message, diff = '' } of test.result().errors ?? [])
      console.log(`FAILED ${test.module.relativeModuleId}: ${test.fullName}\n${message}\n${diff}`);
  }
}
