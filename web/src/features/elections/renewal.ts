/** The URL of the form that starts an election programme, with the communities filled in. */
export function renewalLink(communities: string[]): string {
  return `/launch/election-programme?${new URLSearchParams(communities.map((c) => ["community", c]))}`;
}
