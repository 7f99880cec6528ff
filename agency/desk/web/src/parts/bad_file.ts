/** A file that says nothing about a paper. Pages have words for each reason: "trouble.REASON". */
export class BadFile extends Error {
  constructor(
    readonly reason: 'empty_file' | 'cut_file' | 'damaged_file' | 'browser_failed' | 'large_picture' | 'picture_format',
    readonly format = '',
  ) {
    super(reason);
  }
}
