package filestore

import (
	"net/http"

	"github.com/aws/aws-sdk-go-v2/aws"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
	"gocloud.dev/blob"

	"gongzhi/internal/platform/outbound"
)

// configureS3 makes the client of an S3 bucket use the proxy, and send Content-MD5 where Amazon's checksums are
// off. A bucket's URL has no parameter for either, so the client is replaced in place before its first use. Other
// buckets stay as they are.
func configureS3(bucket *blob.Bucket, proxy outbound.Proxy) {
	var client *s3.Client
	if !bucket.As(&client) {
		return
	}
	options := client.Options()
	if web, ok := options.HTTPClient.(*awshttp.BuildableClient); ok {
		options.HTTPClient = web.WithTransportOptions(func(t *http.Transport) { proxy.Apply(t, nil) })
	}
	if options.RequestChecksumCalculation == aws.RequestChecksumCalculationWhenRequired {
		options.APIOptions = append(options.APIOptions, addContentMD5)
	}
	*client = *s3.New(options)
}

// addContentMD5 adds the header Content-MD5 to an upload, by which the store refuses what was damaged on the way.
func addContentMD5(operation *middleware.Stack) error {
	if operation.ID() != "PutObject" && operation.ID() != "UploadPart" {
		return nil
	}
	return smithyhttp.AddContentChecksumMiddleware(operation)
}
