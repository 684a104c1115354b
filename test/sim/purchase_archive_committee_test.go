package sim

import "testing"

func TestArchiveHasTheCommitteesHistory(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(Object{"deposit": 0})
		s.answers = func(stage string) *Actor {
			if stage == "report" {
				s.clerk().Post("/cases/"+s.c.Number+"/evaluation/links", Object{"name": "评一", "form": Object{"judges": threeJudges}}).Must()
			}
			return nil
		}
		s.awardTo(s.c, 900_000_00)
		index, texts := s.exported(false)
		s.says(index, "打分和更换的经过")
		s.says(texts, "评审人员：评一", "链接")
	})
}
