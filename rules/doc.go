// Package rules implements the calculations that the law prescribes: exact ratios;
// rule packs (规则包) with the source and confidence of every figure; matching a matter
// against the task lists (清单); counting, judging and forecasting a vote on a
// renovation (表决); counting elections (选举) of residents' committees and Party
// organisations; and the limits, channels and scores of purchases (政府购买服务).
// It is pure and uses no floating point. Of this project it imports only
// rules/identity.
package rules
