package ticked

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

func TestWhatKeepsAPaymentOffTheList(t *testing.T) {
	t.Parallel()
	payment := money.NewPayment(
		procedure.Procedure{}, hook.Intake{}, nil, procedure.Stage{}, procedure.Set{}, procedure.Actor{}, nil,
	)
	open := record.Task{State: record.TaskOpen}

	assert.Empty(t, findPayoutObstacle(record.Case{}, open, payment, ""))
	assert.NotEmpty(t, findPayoutObstacle(record.Case{}, open, payment, "须单独办理"))
	assert.NotEmpty(t, findPayoutObstacle(record.Case{}, record.Task{State: record.TaskBlocked}, payment, ""))
	assert.NotEmpty(t, findPayoutObstacle(record.Case{Suspended: &procedure.Suspension{}}, open, payment, ""))
}
