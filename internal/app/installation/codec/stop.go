package codec

import (
	"context"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"
)

// panickingConverter panics in workflow code on a payload that it cannot decrypt. That fails the workflow
// task, which is retried until a program with the right key takes it. An error would end the case for good,
// or refuse a user's action.
type panickingConverter struct {
	converter.DataConverter
	inWorkflow bool
}

// WithWorkflowContext returns the converter for workflow code, which panics. It implements converter.ContextAware.
func (s panickingConverter) WithWorkflowContext(ctx converter.WorkflowContext) converter.DataConverter {
	inner := s.DataConverter
	if aware, ok := inner.(converter.ContextAware); ok {
		inner = aware.WithWorkflowContext(ctx)
	}
	return panickingConverter{inner, true}
}

// WithContext returns the converter for code outside workflows, which returns errors. It implements
// converter.ContextAware.
func (s panickingConverter) WithContext(ctx context.Context) converter.DataConverter {
	inner := s.DataConverter
	if aware, ok := inner.(converter.ContextAware); ok {
		inner = aware.WithContext(ctx)
	}
	return panickingConverter{inner, false}
}

// FromPayload decodes a payload into value. In workflow code it panics if an encrypted payload cannot be decoded.
func (s panickingConverter) FromPayload(p *commonpb.Payload, value any) error {
	return s.panicIfEncrypted(s.DataConverter.FromPayload(p, value), p)
}

// FromPayloads decodes payloads into values. In workflow code it panics if that fails and one of them is encrypted.
func (s panickingConverter) FromPayloads(p *commonpb.Payloads, values ...any) error {
	return s.panicIfEncrypted(s.DataConverter.FromPayloads(p, values...), p.GetPayloads()...)
}

// panicIfEncrypted returns err, or panics with it if it occurred in workflow code and one of the payloads is encrypted.
func (s panickingConverter) panicIfEncrypted(err error, payloads ...*commonpb.Payload) error {
	if err == nil || !s.inWorkflow {
		return err
	}
	for _, p := range payloads {
		if IsEncrypted(p) {
			// the engine's library fails the task with it
			panic("办件的内容打不开，请核对 GONGZHI_BALLOT_KEY 和 GONGZHI_PAYLOAD_KEY；密钥已经放弃或者内容损坏的，请在「记录与引擎不一致」里校正：" +
				err.Error())
		}
	}
	return err
}

var _ workflow.ContextAware = panickingConverter{}
