package notify

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/record"
)

func TestADigestHidesTheTitleOfAConfinedCase(t *testing.T) {
	t.Parallel()
	for confined, title := range map[bool]string{false: "丁一请病假", true: "请假"} {
		m := DigestInput{Cases: map[string]record.Case{"QJ-1": {Title: "丁一请病假", KindName: "请假", Confined: confined}}}
		require.Equal(t, title, m.lineOf(awaited.Item{Case: "QJ-1"}).Title)
	}
}
