package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhichPostsHaveHadATaskInARound(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) int {
		posts, _ := s.postsInRound(*s.other)
		return len(posts)
	}, func(s *sample) { s.other.Stage = "review" })
	rule.gives(2, "two seats")
	rule.gives(1, "another stage", func(s *sample) { s.task.Stage = "accept" })
	rule.gives(1, "another round", func(s *sample) { s.task.Round = 2 })
	rule.gives(1, "another lane", func(s *sample) { s.task.Lane = "second" })
	rule.gives(1, "an added signer", taskOfSigner)
	rule.gives(3, "a recused post", func(s *sample) { s.task.Recused = &procedure.Recused{} })

	isOpen := ruleOf(t, func(s *sample) bool {
		_, open := s.postsInRound(*s.other)
		return open
	}, func(s *sample) { s.other.Stage = "review" })
	isOpen.gives(true, "one task is open")
	isOpen.gives(false, "none is", officeAgreed)
}
