// Package rules is the arithmetic of the law: exact ratios, rule packs (规则包) with
// the source and the confidence of every figure, the comparison of a matter with the
// task lists (清单), the count, the judgment and the forecast of a vote on a
// renovation (表决), the count of elections (选举) of residents' committees and of
// Party organisations, and the limits, channels and scores of purchases (政府购买服务).
// It is pure and uses no floating point. Of this project it imports only
// internal/identity.
package rules
