package polls

import (
	"fmt"
	"maps"
	"slices"

	"gongzhi/internal/polls/ballot"
	"gongzhi/server/module"
)

// This file reports problems of polls to the server's health check. A checkpoint is a signed hash of all ballots so
// far, and a witness is an outsider who keeps checkpoints.

// reportHeldPolls returns a health condition for each vote that is suspended because ballots are
// missing after a restore.
func reportHeldPolls(numbers []string) (all []module.Condition) {
	for _, number := range numbers {
		all = append(all, module.Condition{
			Level: module.LevelDown,
			Text:  "表决 " + number + " 缺少已签名的记录，已停止收票，待系统管理员在表决看板中处理",
		})
	}
	return all
}

// reportFailedSendings returns a health condition for each witness who does not receive a vote's checkpoints, and so
// could not prove tampering later.
func reportFailedSendings(failed map[string][]ballot.Sent) (all []module.Condition) {
	for _, number := range slices.Sorted(maps.Keys(failed)) {
		for _, s := range failed[number] {
			all = append(all, module.Condition{
				Level: module.LevelDegraded,
				Text: fmt.Sprintf("表决 %s 的检查点无法送达见证人 %s：%s（已尝试 %d 次，仍在重试）",
					number, s.Witness, s.Reason, s.Failures),
			})
		}
	}
	return all
}
