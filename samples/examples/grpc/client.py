"""Publishes a birth, verifies its PDF file, revokes it and verifies its code. See ../service.md.

Usage: client.py OFFICE_ADDRESS BORDER_ADDRESS < birth.json
"""
import os
import sys
from typing import Any

import grpc
import service_pb2 as pb
from google.protobuf import json_format  # type: ignore

# The PDF files of PublishMany can exceed gRPC's default of 4 MiB.
OPTIONS = [('grpc.max_receive_message_length', 128 << 20)]


def call(address: str, method: str, request: Any, reply_type: Any) -> Any:
    """Raises grpc.RpcError if the service refuses the call."""
    with grpc.insecure_channel(address, OPTIONS) as channel:
        send = channel.unary_unary(f'/symbolon.service.v1.{method}', type(request).SerializeToString, reply_type.FromString)
        return send(request, metadata=[('authorization', os.environ['AUTH'])], timeout=60)


def verify(address: str, **paper: Any) -> None:
    verdict = call(address, 'Verifier/Verify', pb.VerifyRequest(linearizable=True, **paper), pb.Verdict)
    print('Python:', pb.Answer.Name(verdict.answer), verdict.reason)


office, border = sys.argv[1:]
born = call(office, 'Registrar/Publish', json_format.Parse(sys.stdin.read(), pb.PublishRequest()), pb.RecordReply)
verify(border, file=born.pdf)  # The service needs --accept-files for this.
call(office, 'Registrar/Revoke', pb.ChangeRequest(attestation_number=born.attestation_number), pb.RecordReply)
verify(border, code=born.code)
