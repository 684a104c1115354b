import { percentFloor } from "../../lib/votes";

/** Formats the days left until election day. */
export function countdown(left: number): string {
  if (left > 0) {
    return `剩余 ${left} 天`;
  }
  return left === 0 ? "今天投票" : `已过 ${-left} 天`;
}

/** Formats a percentage, rounded down so that a missed threshold never looks reached: 49.97%. Empty if the total is zero. */
export function share(part: number, whole: number): string {
  return whole > 0 ? percentFloor(part, whole) : "";
}
