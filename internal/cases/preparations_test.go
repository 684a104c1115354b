package cases

import (
	"testing"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestADeputySubmitsAPreparedAnswerButNoFiling(t *testing.T) {
	t.Parallel()
	may := func(task string) sampleRule[bool] {
		prepared := record.Preparation{Unit: "street", Role: procedure.StreetHead, Task: task}
		return ruleOf(t, func(s *sample) bool { return canSubmitPreparation(s.who, prepared) })
	}
	may("").gives(true, "the signer files", asHead)
	may("").gives(false, "his deputy files", asHead, asDeputy)
	may("decide").gives(true, "his deputy answers", asHead, asDeputy)
	may("decide").gives(false, "another post answers")
}
