package calls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestMessageIDDiffersBetweenCasesWithOneNumber(t *testing.T) {
	t.Parallel()
	call := procedure.SystemCall{Case: "XW-BS-2026-010", Line: "send", Round: 1}
	require.Equal(t, "call_XW-BS-2026-010_send_1", messageID(call, ""), "a case of an earlier release keeps its id")
	require.NotEqual(t, messageID(call, "LOST"), messageID(call, "NEW"))
}
