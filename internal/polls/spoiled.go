package polls

// SpoiledRuleText tells voters, on the notice and on the ballot, what becomes of a spoiled ballot in a vote without
// SpoiledBallotIsSetAside.
const SpoiledRuleText = "已签名的表决票多选、不选或涂改无法辨认的，按弃权计，计入参与表决；未签名的表决票不予计入。"
