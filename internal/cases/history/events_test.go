package history

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/record"
)

func TestTheFormBeforeAnEventLacksWhatThatEventBrought(t *testing.T) {
	t.Parallel()
	filing := record.Filing{Versions: []record.FormVersion{{Seq: 1, Form: []byte("1")}, {Seq: 4, Form: []byte("4")}}}

	assert.Equal(t, "1", string(formBefore(filing, 4)))
	assert.Equal(t, "4", string(formBefore(filing, 5)))
}
