#pragma once
// Installs a node as this machine's system service, in the folders of the Debian package symbolon-node (layout.h).

#include <absl/status/status.h>

#include <string>

#include "provision/node_folder.h"
#include "provision/undo.h"

namespace symbolon::cli {

// Fails unless the process runs as root, the package is installed, and the machine has no node.
absl::Status CheckServiceIsFree();
// Writes the genesis (the network's founding file), and sets the paths in `plan` to the service's folders.
absl::Status BeginService(ByteView genesis, NodePlan& plan, Undo& undo);
// Copies the keys and the certificate of a node that has never run.
absl::Status CopyKeysToService(const Path& node_dir);
// Makes the owner of the package's data folder own the keys and data, because the service does not run as root.
absl::Status GiveToService();

// Starts a new node if it is installed as the system service. Returns a message for the operator, which explains how
// to start any other node.
std::string StartNewNode(const Path& network, const Path& node_dir);

}  // namespace symbolon::cli
